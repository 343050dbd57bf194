<script lang="ts">
  import Choices from '../design/Choices.svelte';
  import { t } from '../i18n/i18n';
  import { SIZES, type Size } from './sizes';

  let { size = $bindable() }: { size: Size } = $props();
</script>

<div class="field">
  <span>{t('share.size')}</span>
  <Choices
    testid="share-size"
    label={t('share.size')}
    options={(Object.keys(SIZES) as Size[]).map((value) => ({ value, text: t(`share.size.${value}`) }))}
    chosen={size}
    onchoose={(value) => (size = value)}
  />
</div>
