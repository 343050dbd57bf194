<script lang="ts">
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    name: string;
    /** Missing for a face that is confirmed already. */
    onyes?: () => void;
    onno: () => void;
  }

  const { name, onyes, onno }: Props = $props();

  const yes = $derived(t('person.yes', { name: texts.isolated(name) }));
  const no = $derived(t('person.no', { name: texts.isolated(name) }));
</script>

<!-- Answers whether a face is this person. -->
<div>
  {#if onyes}
    <button class="icon-button yes" data-testid="face-yes" aria-label={yes} title={yes} onclick={onyes}>
      <Icon name="check" />
    </button>
  {/if}
  <button class="icon-button" data-testid="face-no" aria-label={no} title={no} onclick={onno}>
    <Icon name="close" size={onyes ? 20 : 16} />
  </button>
</div>

<style>
  div {
    display: flex;
    flex: none;
    justify-content: space-evenly;
  }

  .yes {
    color: var(--good);
  }
</style>
