<script lang="ts">
  import { untrack } from 'svelte';
  import { getHousehold } from '../app/parts';
  import type { Member } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t } from '../i18n/i18n';
  import { spoken } from './device';
  import { whyNot } from './household-state.svelte';

  const { member, onclose }: { member: Member; onclose: () => void } = $props();

  const household = getHousehold();
  let address = $state(untrack(() => member.address ?? ''));

  async function save() {
    await household.change(member.id, { address });
  }
</script>

<FormDialog
  name="address"
  go={t('device.address.save')}
  act={save}
  why={whyNot}
  title={t('device.address.title', { device: spoken(member) })}
  {onclose}
>
  <p>{t('device.address.lead')}</p>
  <input
    bind:value={address}
    class="input"
    data-testid="address-input"
    aria-label={t('device.address')}
    placeholder="192.168.1.7"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
  />
</FormDialog>
