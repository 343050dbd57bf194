<script lang="ts">
  import { getBrowsing, getConnection, getShell } from '../app/parts';
  import Lazy from '../design/Lazy.svelte';
  import { lazyPages } from '../lazy-pages';
  import { commandOf, isTyping, keyName, PREFIX, PREFIX_MS, type CommandId } from './keymap';

  interface Props {
    /** Returns false if the command does not work everywhere. */
    runEverywhere: (command: CommandId) => boolean;
  }

  const { runEverywhere }: Props = $props();

  const connection = getConnection();
  const browsing = getBrowsing();
  const shell = getShell();

  /** When the first key of a sequence was pressed, as an event timestamp. */
  let prefixed = -Infinity;

  function withdrawKeys() {
    browsing.keysShown = false;
    return () => (browsing.keysShown = true);
  }

  /** Handles keys that no other element has handled. Dialogs and the viewer have their own keys. */
  function onKey(event: KeyboardEvent) {
    if (event.defaultPrevented || event.isComposing) return;
    const ofWindow = shell && commandOf(keyName(event), ['window']);
    if (ofWindow && !event.repeat && runEverywhere(ofWindow)) {
      event.preventDefault();
      return;
    }
    if (connection.phase !== 'ready') return;
    const plain = !event.ctrlKey && !event.metaKey && !event.altKey;
    // A text field handles letters and undo itself.
    if (isTyping(event.target)) return;
    if (document.querySelector('dialog[open]')) return;
    const name = keyName(event);
    const sequence = plain && event.timeStamp - prefixed < PREFIX_MS ? `${PREFIX} ${name}` : name;
    prefixed = sequence === name && name === PREFIX && !event.repeat ? event.timeStamp : -Infinity;
    const command = commandOf(sequence, ['everywhere']);
    if (!command || event.repeat) return;
    if (browsing.viewer.row && !['undo', 'redo', 'keys'].includes(command)) return;
    if (runEverywhere(command)) event.preventDefault();
  }

  /** Handles the second key of a sequence before the grid does, where it can mean something else. */
  function onSecondKey(event: KeyboardEvent) {
    if (event.timeStamp - prefixed < PREFIX_MS) onKey(event);
  }
</script>

<svelte:window onkeydown={onKey} onkeydowncapture={onSecondKey} />

{#if browsing.keysShown}
  <Lazy
    component={lazyPages.keys}
    props={{ onclose: () => (browsing.keysShown = false) }}
    withdraw={withdrawKeys}
  />
{/if}
