<script lang="ts">
  import { getShell } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { DesktopIntegrationChange } from '../backend/shell';
  import { t } from '../i18n/i18n';

  const shell = getShell();

  type Setting = 'login' | 'tray' | 'notices' | 'day' | 'offer';

  let busy = $state<Setting | null>(null);
  let fault = $state.raw<{ of: Setting; text: string } | null>(null);

  const integration = $derived(shell?.integration ?? null);

  const settings = $derived.by(() => {
    if (!shell || !integration) return [];
    const hidden = shell.keepInTray && integration.tray;
    return [
      {
        id: 'login' as const,
        label: t('desktop.login'),
        hint: t(hidden ? 'desktop.login.tray' : 'desktop.login.bar'),
        on: integration.at_login,
        set: (on: boolean) => change('login', { at_login: on }),
      },
      {
        id: 'tray' as const,
        label: t('desktop.tray'),
        hint: t(integration.tray ? 'desktop.tray.hint' : 'desktop.tray.none'),
        on: shell.keepInTray,
        set: (on: boolean) => change('tray', { keep_in_tray: on }),
      },
      {
        id: 'notices' as const,
        label: t('desktop.notices'),
        hint: t('desktop.notices.hint'),
        on: shell.notices,
        set: (on: boolean) => shell.setNotices(on),
      },
      {
        id: 'day' as const,
        label: t('day.notices'),
        hint: t('day.notices.hint'),
        on: shell.dayNotices,
        set: (on: boolean) => shell.setDayNotices(on),
      },
      {
        id: 'offer' as const,
        label: t('desktop.offer'),
        hint: t('desktop.offer.hint'),
        on: integration.open_with,
        set: (on: boolean) => change('offer', { open_with: on }),
      },
    ].filter(({ on }) => on !== null);
  });

  async function change(of: Setting, update: DesktopIntegrationChange) {
    busy = of;
    fault = null;
    try {
      await shell?.update(update);
    } catch (error) {
      fault = { of, text: t('desktop.failed', { reason: messageOf(error) }) };
    } finally {
      busy = null;
    }
  }

  /** The checkbox shows the actual state. It is updated once the change has succeeded or failed. */
  async function onTick(box: HTMLInputElement, { id, set }: (typeof settings)[number]) {
    await set(box.checked);
    box.checked = settings.find((one) => one.id === id)?.on ?? false;
  }
</script>

<section data-testid="shell-settings" aria-labelledby="shell-settings-title">
  <h3 id="shell-settings-title">{t('desktop.title')}</h3>
  {#if shell?.fault}
    <p class="fault" role="alert" dir="auto">{t('desktop.trouble', { reason: shell.fault })}</p>
  {/if}
  <div class="settings">
    {#each settings as setting (setting.id)}
      <div class="setting" aria-busy={busy === setting.id}>
        <input
          type="checkbox"
          id="shell-{setting.id}"
          data-testid="shell-{setting.id}"
          checked={setting.on}
          disabled={busy !== null}
          aria-describedby="shell-{setting.id}-hint"
          onchange={(event) => onTick(event.currentTarget, setting)}
        />
        <div>
          <label for="shell-{setting.id}">{setting.label}</label>
          <p id="shell-{setting.id}-hint">{setting.hint}</p>
          {#if fault?.of === setting.id}
            <p class="fault" role="alert" dir="auto" data-testid="shell-fault">{fault.text}</p>
          {/if}
        </div>
      </div>
    {/each}
  </div>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  .settings {
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper-raised);
  }

  .settings:empty {
    display: none;
  }

  .setting {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--space-3);
    align-items: start;
    padding: var(--space-4);
  }

  .setting + .setting {
    border-top: 1px solid var(--line);
  }

  label {
    font-weight: 600;
  }

  .setting p {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  p.fault {
    color: var(--danger);
    overflow-wrap: anywhere;
  }
</style>
