<script lang="ts">
  import { untrack } from 'svelte';
  import { getBrowsing, getConnection, getNotices } from '../app/parts';
  import { sayFolderQuestions } from '../household/status-text';
  import { t, texts } from '../i18n/i18n';
  import { read, write } from '../settings/stored';

  /** Whether the person at this window knows of the open questions. The id of the device follows. */
  const TOLD_KEY = 'kinfolio.folders.told';

  const connection = getConnection();
  const notices = getNotices();
  const browsing = getBrowsing();

  const key = $derived(`${TOLD_KEY}.${connection.ledger?.device.id}`);
  const hasQuestions = $derived(Boolean(connection.ledger?.folder_questions));
  const seesThem = $derived(browsing.navigation.page.name === 'household');
  /** Only the window can choose a folder. Elsewhere the status line is enough. */
  const isWindow = connection.backend.desktop !== null;

  // Leads to the questions once. After that only the status line has them, until all are answered.
  $effect(() => {
    const wasTold = read(key, false);
    write(key, hasQuestions);
    if (hasQuestions && isWindow && !wasTold && !seesThem) return untrack(tell);
  });

  /** Returns a function that removes the notice. */
  function tell(): () => void {
    const sentence = connection.ledger && sayFolderQuestions(connection.ledger, texts);
    const answer = { label: t('own.notice.go'), run: () => browsing.show({ name: 'household' }) };
    return notices.ask(`${sentence}.`, answer, 'folder');
  }
</script>
