<script lang="ts">
  import { getBrowsing, getConnection, getHousehold } from '../app/parts';
  import Choices from '../design/Choices.svelte';
  import { isTooLong, NAME_CHARS_MAX, NAME_TYPED_MAX } from '../household/device';
  import { mayChange, whyNot } from '../household/household-state.svelte';
  import { t, texts } from '../i18n/i18n';
  import { LANGUAGES, nameOfLanguage } from '../i18n/languages';
  import { THEMES } from './preferences.svelte';
  import Row from './Row.svelte';
  import Section from './Section.svelte';

  const connection = getConnection();
  const { preferences, zoom, onThisDay } = getBrowsing();
  const household = getHousehold();
  const id = $props.id();

  /** The typed name. Null if it is unchanged. */
  let typed = $state<string | null>(null);
  let busy = $state(false);
  let fault = $state<string | null>(null);
  /** The new name, while it waits until enough devices are online. */
  let pendingUpdate = $state<string | null>(null);

  const device = $derived(connection.ledger?.device);
  const name = $derived(typed ?? device?.name ?? '');
  const changed = $derived(typed !== null && typed.trim() !== '' && typed.trim() !== device?.name);
  const long = $derived(isTooLong(name) ? t('name.long', { max: NAME_CHARS_MAX }) : null);
  const waits = $derived(pendingUpdate !== null && pendingUpdate !== device?.name);

  async function rename() {
    if (!device || !changed || long || busy) return;
    busy = true;
    fault = null;
    try {
      const update = name.trim();
      const state = await household.change(device.id, { name: update });
      pendingUpdate = state === 'pending' ? update : null;
      typed = null;
    } catch (error) {
      fault = t('device.failed', { device: texts.isolated(device.name), reason: whyNot(error) });
    } finally {
      busy = false;
    }
  }
</script>

<Section testid="settings-device" title={t('prefs.device')}>
  {#if connection.may('PATCH /api/v1/devices/{id}')}
    <Row
      title={t('prefs.name')}
      id="{id}-name"
      lead={waits ? t('device.waits') : t('prefs.name.lead')}
      fault={long ?? fault}
    >
      <form
        onsubmit={(event) => {
          event.preventDefault();
          void rename();
        }}
      >
        <input
          class="input"
          data-testid="prefs-name"
          aria-labelledby="{id}-name"
          dir="auto"
          autocomplete="off"
          maxlength={NAME_TYPED_MAX}
          aria-invalid={long !== null}
          disabled={!connection.ledger || !mayChange(connection.ledger)}
          value={name}
          oninput={(event) => (typed = event.currentTarget.value)}
          onkeydown={(event) => event.key === 'Escape' && (typed = null)}
        />
        {#if changed}
          <button class="button primary" data-testid="prefs-name-go" disabled={busy || long !== null}
            >{t('prefs.save')}</button
          >
        {/if}
      </form>
    </Row>
  {/if}
  <Row title={t('prefs.theme')} id="{id}-theme">
    <Choices
      testid="theme"
      label={t('prefs.theme')}
      options={THEMES.map((value) => ({ value, text: t(`prefs.theme.${value}`) }))}
      chosen={preferences.theme}
      onchoose={(theme) => preferences.chooseTheme(theme)}
    />
  </Row>
  <Row title={t('prefs.language')} id="{id}-language" lead={t('prefs.language.lead')}>
    <select
      class="input"
      data-testid="prefs-language"
      aria-labelledby="{id}-language"
      value={preferences.language}
      onchange={(event) => preferences.chooseLanguage(event.currentTarget.value)}
    >
      <option value="system">{t('prefs.language.system')}</option>
      {#each LANGUAGES as language (language)}
        <option value={language}>{nameOfLanguage(language)}</option>
      {/each}
    </select>
  </Row>
  <Row title={t('prefs.size')} id="{id}-size" lead={t('prefs.size.lead')}>
    <input
      type="range"
      data-testid="prefs-size"
      aria-labelledby="{id}-size"
      aria-valuetext={t('prefs.size.value', { size: zoom.size + 1, count: zoom.sizes })}
      min="0"
      max={zoom.sizes - 1}
      value={zoom.size}
      oninput={(event) => zoom.choose(event.currentTarget.valueAsNumber)}
    />
  </Row>
  <Row title={t('day.title')} id="{id}-day" lead={t('day.setting')}>
    <input
      type="checkbox"
      data-testid="prefs-day"
      aria-labelledby="{id}-day"
      checked={onThisDay.enabled}
      onchange={(event) => onThisDay.enable(event.currentTarget.checked)}
    />
  </Row>
</Section>

<style>
  form {
    display: flex;
    gap: var(--space-2);
    max-width: 100%;
  }

  form .input {
    width: 260px;
    min-width: 0;
    min-height: 36px;
    text-overflow: ellipsis;
  }

  [type='range'] {
    width: 220px;
    max-width: 100%;
    accent-color: var(--accent);
  }
</style>
