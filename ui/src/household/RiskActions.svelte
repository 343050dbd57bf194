<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import { t } from '../i18n/i18n';
  import type { Risk } from './safety';

  interface Props {
    risk: Risk;
    /** Whether this device can change settings. */
    may: boolean;
    onchoose: () => void;
    onshow: () => void;
  }

  const { risk, may, onchoose, onshow }: Props = $props();

  const { search } = getBrowsing();
</script>

{#if risk.action === 'show'}
  <button class="button" data-testid="risk-remedy" onclick={onshow}>{t('bucket.attention.show')}</button>
{:else if risk.action && may}
  <button class="button primary" data-testid="risk-remedy" onclick={onchoose}
    >{t(`safety.go.${risk.action}`)}</button
  >
{/if}
<!-- The trailing space completes the term, so the search box shows it as a chip. -->
<button class="button" data-testid="risk-photos" onclick={() => search.type(`${risk.query} `)}>
  {t('household.conflicts.show')}
</button>
