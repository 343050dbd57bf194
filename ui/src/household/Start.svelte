<script lang="ts">
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { t } from '../i18n/i18n';
  import { isTooLong, NAME_TYPED_MAX } from './device';
  import DeviceField from './DeviceField.svelte';
  import LongName from './LongName.svelte';

  interface Props {
    device: string;
    busy: boolean;
  }

  let { device = $bindable(), busy = $bindable() }: Props = $props();

  const connection = getConnection();
  const id = $props.id();

  let household = $state('');
  let fault = $state<string | null>(null);

  const complete = $derived([household, device].every((name) => name.trim() !== '' && !isTooLong(name)));

  /** Browsers apply `autofocus` later, when somebody may already be typing in the other field. */
  function focusIfFree(input: HTMLInputElement) {
    if (document.activeElement === document.body) input.focus();
  }

  async function start(event: SubmitEvent) {
    event.preventDefault();
    if (!complete || busy) return;
    busy = true;
    fault = null;
    try {
      await connection.startHousehold(household.trim(), device.trim());
    } catch (error) {
      fault = t('start.failed', { reason: messageOf(error) });
    } finally {
      busy = false;
    }
  }
</script>

<form class="sheet" onsubmit={start}>
  <label class="field">
    <span>{t('start.household')}</span>
    <input
      class="input"
      name="household"
      dir="auto"
      bind:value={household}
      placeholder={t('start.household.example')}
      maxlength={NAME_TYPED_MAX}
      aria-invalid={isTooLong(household)}
      aria-describedby="{id}-household"
      autocomplete="off"
      required
      {@attach focusIfFree}
    />
  </label>
  <LongName id="{id}-household" name={household} />
  <DeviceField bind:device />
  {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
  <button class="button primary" type="submit" disabled={!complete || busy}>
    {busy ? t('start.going') : t('start.go')}
  </button>
</form>
