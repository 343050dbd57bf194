<script lang="ts">
  import { reason } from '../access/reason';
  import { getConnection, getHousehold } from '../app/parts';
  import { codeOf } from '../backend/backend';
  import type { Live } from '../backend/live.svelte';
  import type { PhoneConnected, Phones } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Option from '../household/Option.svelte';
  import { t } from '../i18n/i18n';
  import PhoneCode from './PhoneCode.svelte';
  import { freeName, phonesFault } from './phones';

  interface Props {
    phones: Live<Phones>;
    onclose: () => void;
  }

  const { phones, onclose }: Props = $props();

  const { arrivals } = getConnection().backend;
  const { token } = getHousehold();
  const acting = new AsyncAction();

  /** How long to wait for an address after phones were switched on. */
  const LOOKS = 25;
  const LOOK_MS = 200;

  let typed = $state('');
  let connected = $state.raw<(PhoneConnected & { family: boolean }) | null>(null);

  const suggested = $derived(freeName(phones.value?.phones ?? []));
  const fault = $derived(acting.fault ?? (phones.value && phonesFault(phones.value)));

  /** The port opens a moment after the switch, and a code needs its address. */
  async function switchOn() {
    let known = await arrivals.phones();
    if (known.allowed) return;
    known = await token.with((given) => arrivals.allowPhones(true, given));
    for (let look = 0; look < LOOKS && known.addresses.length === 0 && !known.trouble; look += 1) {
      await new Promise((done) => setTimeout(done, LOOK_MS));
      known = await arrivals.phones();
    }
  }

  const whyNot = (error: unknown) =>
    codeOf(error) === 'token_name_taken' ? t('phones.name.taken') : reason(error);

  async function connect(family: boolean) {
    const name = typed.trim() || suggested;
    await acting.run(async () => {
      await switchOn();
      connected = { ...(await token.with((given) => arrivals.connectPhone(name, family, given))), family };
    }, whyNot);
    await phones.load();
  }
</script>

{#if fault}<p class="fault" role="alert" data-testid="phone-fault">{fault}</p>{/if}
{#if connected}
  <PhoneCode {connected} family={connected.family} {onclose} />
{:else}
  <label class="field">
    <span>{t('phones.name')}</span>
    <input
      class="input"
      name="phone"
      data-testid="phone-name"
      dir="auto"
      maxlength="60"
      autocomplete="off"
      placeholder={suggested}
      bind:value={typed}
    />
  </label>
  {#each ['family', 'sender'] as const as kind (kind)}
    <Option
      testid="phone-{kind}"
      icon={kind === 'family' ? 'people' : 'import'}
      title={t(`phones.${kind}`)}
      lead={t(`phones.${kind}.lead`)}
      disabled={acting.busy}
      onclick={() => void connect(kind === 'family')}
    />
  {/each}
  {#if phones.value?.allowed === false}<p class="note">{t('phones.switches.on')}</p>{/if}
{/if}

<style>
  .note {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
