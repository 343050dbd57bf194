<script lang="ts">
  import { getApp } from '../app.svelte';
  import Lazy from '../design/Lazy.svelte';
  import { lazyPages } from '../lazy-pages';
  import { commandOf, isTyping, keyName, PREFIX, PREFIX_MS } from './keymap';
  import { runEverywhere } from './run';

  const app = getApp();

  /** When the first key of a sequence was pressed, as an event timestamp. */
  let prefixed = -Infinity;

  function withdrawKeys() {
    app.keysShown = false;
    return () => (app.keysShown = true);
  }

  /** Handles keys that no other element has handled. Dialogs and the viewer have their own keys. */
  function onKey(event: KeyboardEvent) {
    if (event.defaultPrevented || event.isComposing) return;
    const ofWindow = app.shell && commandOf(keyName(event), ['window']);
    if (ofWindow && !event.repeat && runEverywhere(app, ofWindow)) {
      event.preventDefault();
      return;
    }
    if (app.phase !== 'ready') return;
    const plain = !event.ctrlKey && !event.metaKey && !event.altKey;
    // A text field handles letters and undo itself.
    if (isTyping(event.target)) return;
    if (document.querySelector('dialog[open]')) return;
    const name = keyName(event);
    const sequence = plain && event.timeStamp - prefixed < PREFIX_MS ? `${PREFIX} ${name}` : name;
    prefixed = sequence === name && name === PREFIX && !event.repeat ? event.timeStamp : -Infinity;
    const command = commandOf(sequence, ['everywhere']);
    if (!command || event.repeat) return;
    if (app.viewer.row && !['undo', 'redo', 'keys'].includes(command)) return;
    if (runEverywhere(app, command)) event.preventDefault();
  }

  /** Handles the second key of a sequence before the grid does, where it can mean something else. */
  function onSecondKey(event: KeyboardEvent) {
    if (event.timeStamp - prefixed < PREFIX_MS) onKey(event);
  }
</script>

<svelte:window onkeydown={onKey} onkeydowncapture={onSecondKey} />

{#if app.keysShown}
  <Lazy
    component={lazyPages.keys}
    props={{ onclose: () => (app.keysShown = false) }}
    withdraw={withdrawKeys}
  />
{/if}
