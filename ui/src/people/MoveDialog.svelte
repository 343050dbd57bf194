<script lang="ts">
  import Dialog from '../design/Dialog.svelte';
  import { t } from '../i18n/i18n';
  import NameField from './NameField.svelte';

  interface Props {
    count: number;
    /** The person who has the faces now. */
    except?: string;
    /** Without a name, the faces become a new group. */
    onmove: (name?: string) => void;
    onclose: () => void;
  }

  const { count, except, onmove, onclose }: Props = $props();

  function move(name?: string) {
    onmove(name);
    onclose();
  }
</script>

<Dialog testid="move-faces" title={t('person.move.title', { count })} {onclose}>
  <div class="names"><NameField label={t('person.move.name')} listed {except} onchoose={move} /></div>
  <div class="end">
    <button class="button" data-testid="move-split" onclick={() => move()}>{t('person.split')}</button>
    <button class="button" onclick={onclose}>{t('ask.cancel')}</button>
  </div>
</Dialog>

<style>
  @media (pointer: coarse) {
    .names :global(li[role='option']) {
      min-height: 44px;
    }
  }
</style>
