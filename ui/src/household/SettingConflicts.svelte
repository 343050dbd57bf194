<script lang="ts">
  import type { HouseholdSettings, SettingConflict } from '../backend/types';
  import { getHousehold } from '../app/parts';
  import ConflictingValues from '../design/ConflictingValues.svelte';
  import { deviceName } from '../history/change-texts';
  import { t, texts } from '../i18n/i18n';
  import { interval, NEVER } from './backup';
  import { placed, shortName } from './device';
  import { whyNot } from './household-state.svelte';

  /** Maximum characters of a device name below its value. */
  const NAME_MAX = 40;

  interface Props {
    conflicts: HouseholdSettings['conflicts'];
  }

  const { conflicts }: Props = $props();

  const { settings } = getHousehold();
  let fault = $state<string | null>(null);

  function title({ setting, name }: SettingConflict): string {
    const what = texts.isolated(name ?? '');
    if (setting === 'search') return t('settings.apart.search', { name: what });
    if (setting === 'field') return t('settings.apart.field', { name: what });
    if (setting === 'placement') return t('settings.apart.placement', { name: what });
    if (setting === 'scrub_every') return t('settings.apart.scrub');
    if (setting === 'prune_after') return t('settings.apart.prune');
    if (setting === 'time_zone') return t('settings.apart.zone');
    return t('settings.apart.bucket');
  }

  function text({ setting }: SettingConflict, value: string | null | undefined): string {
    if (setting === 'prune_after') return value ? interval(value) : t('settings.never');
    if (setting === 'scrub_every' && value && value !== NEVER) return interval(value);
    if (setting === 'placement' && value) return t(`device.placement.${placed(value)}`);
    if (value === null || value === undefined) return t('value.none');
    return value.replaceAll('\n', ' ');
  }

  function choices(conflict: SettingConflict) {
    const values = [conflict.kept, ...conflict.replaced.toReversed()];
    return values.map((one) => ({
      edit: one.edit,
      value: text(conflict, one.value),
      device: deviceName(one),
      by: shortName(deviceName(one), NAME_MAX),
      shown: one === conflict.kept,
    }));
  }

  async function use(edit: string): Promise<void> {
    fault = null;
    try {
      await settings.decide(edit);
    } catch (error) {
      fault = t('conflict.failed', { reason: whyNot(error) });
    }
  }
</script>

{#each conflicts as conflict (`${conflict.setting} ${conflict.name ?? ''}`)}
  <section data-testid="setting-conflict" data-setting={conflict.setting} aria-label={title(conflict)}>
    <ConflictingValues
      title={title(conflict)}
      choices={choices(conflict)}
      {fault}
      use={(edit) => void use(edit)}
    />
  </section>
{/each}

<style>
  section {
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper-raised);
  }
</style>
