<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import type { Counted } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import OfferField from '../design/OfferField.svelte';
  import type { Offer } from '../design/offers';
  import { t, texts } from '../i18n/i18n';
  import { nameOffers } from './faces';

  interface Props {
    label: string;
    /** In a dialog, known names are listed before anything is typed. */
    listed?: boolean;
    /** A name that is not offered. */
    except?: string | null;
    onchoose: (name: string) => void;
    onleave?: () => void;
  }

  const { label, listed = false, except, onchoose, onleave }: Props = $props();
  const { backend } = getConnection();

  let known = $state.raw<readonly Counted[]>([]);
  let typed = $state('');
  let field: ReturnType<typeof OfferField<Offer>>;

  onMount(async () => {
    field.focus();
    known = (await backend.labels('people').catch(() => [])).filter(({ name }) => name !== except);
  });

  function take(offer: Offer | undefined): boolean {
    if (offer) onchoose(offer.name);
    return offer !== undefined;
  }
</script>

<OfferField
  bind:this={field}
  bind:typed
  testid="face-name"
  offerTestid="face-name-option"
  {label}
  offered={nameOffers(typed, known, true)}
  keyOf={({ kind, name }) => kind + name}
  titleOf={({ kind, name }) => (kind === 'create' ? t('people.name.new', { name }) : name)}
  ontake={take}
  {onleave}
  open={listed}
  floats={!listed}
>
  {#snippet offer(one)}
    {#if one.kind === 'create'}
      <Icon name="plus" size={14} /><span dir="auto">{one.name}</span>
    {:else}
      <span dir="auto">{one.name}</span>{#if listed}<small>{texts.number(one.count)}</small>{/if}
    {/if}
  {/snippet}
</OfferField>
