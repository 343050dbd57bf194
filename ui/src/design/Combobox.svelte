<script lang="ts">
  import type { Counted } from '../backend/types';
  import { texts } from '../i18n/i18n';
  import Icon from './Icon.svelte';
  import OfferField from './OfferField.svelte';
  import { offers, type Offer } from './offers';

  interface Props {
    testid: string;
    label: string;
    known: readonly Counted[];
    /** Names that are already chosen and not offered again. */
    present: readonly string[];
    /** The text of the option that creates a new name. Without it, only known names can be chosen. */
    create?: (name: string) => string;
    /** The name as people see it. */
    shown?: (name: string) => string;
    onchoose: (name: string) => void;
    onfocus?: () => void;
    /** Called on Enter, after the typed text was chosen. Ctrl+Enter means that more will follow. */
    onenter?: () => void;
    /** Whether to show options before anything is typed. */
    open?: boolean;
    typed?: string;
  }

  let {
    testid,
    label,
    known,
    present,
    create,
    shown = String,
    onchoose,
    onfocus,
    onenter,
    open = false,
    typed = $bindable(''),
  }: Props = $props();

  let field: ReturnType<typeof OfferField<Offer>>;

  const offered = $derived(
    offers(typed, known, present, open, shown).filter(({ kind }) => create || kind === 'known'),
  );

  function take(offer: Offer | undefined): boolean {
    const name = offer?.name ?? (create ? typed.trim() : '');
    if (name === '') return false;
    typed = '';
    onchoose(name);
    return true;
  }

  /** Chooses the option that Enter would choose. */
  export function choosePointed(): void {
    field.takePointed();
  }
</script>

<OfferField
  bind:this={field}
  bind:typed
  {testid}
  offerTestid="tag-option"
  {label}
  {offered}
  keyOf={({ kind, name }) => kind + name}
  titleOf={({ name }) => shown(name)}
  ontake={take}
  {onfocus}
  {onenter}
  {open}
>
  {#snippet offer(one)}
    {#if one.kind === 'create'}
      <Icon name="plus" size={14} /><span>{create?.(one.name)}</span>
    {:else}
      <span>{shown(one.name)}</span><small>{texts.number(one.count)}</small>
    {/if}
  {/snippet}
</OfferField>
