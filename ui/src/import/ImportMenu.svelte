<script lang="ts">
  import { getConnection, getImports } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { t } from '../i18n/i18n';
  import { otherApps } from './other-apps';

  const { backend, may } = getConnection();
  const imports = getImports();

  const items: MenuItem[] = [
    {
      label: t('import.folder'),
      icon: 'folder',
      testid: 'menu-choose-folder',
      choose: () => void imports.chooseFolder(),
    },
    {
      label: t('import.files'),
      icon: 'files',
      testid: 'menu-choose-files',
      choose: () => void imports.chooseFiles(),
    },
    ...otherApps(backend, imports),
  ];
  if (backend.desktop)
    items.push(
      {
        label: t('room.menu'),
        icon: 'folder',
        testid: 'menu-in-place',
        choose: () => void imports.chooseFolder(true),
      },
      {
        label: t('check.menu'),
        icon: 'check',
        testid: 'menu-check',
        choose: () => (imports.checking = []),
      },
    );
</script>

{#if may('POST /api/v1/files')}
  <Menu testid="import-button" label={t('import.button')} look="button" {items}>
    <Icon name="import" size={18} />
    <span>{t('import.button')}</span>
  </Menu>
{/if}

<style>
  @media (max-width: 760px) {
    span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
