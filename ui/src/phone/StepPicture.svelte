<script lang="ts">
  interface Props {
    /** The title of the screen in the phone's settings. */
    title: string;
    /** The line to tap. */
    line: string;
    /** Whether that line has a switch. */
    hasSwitch?: boolean;
  }

  const { title, line, hasSwitch = false }: Props = $props();
</script>

<!-- A drawing of one screen of a phone. The step's sentence says the same. -->
<div class="screen" aria-hidden="true">
  <b>{title}</b>
  <i></i>
  <p>
    {line}{#if hasSwitch}<span class="switch"></span>{:else}<span>›</span>{/if}
  </p>
  <i></i>
</div>

<style>
  .screen {
    display: grid;
    gap: 6px;
    padding: var(--space-2) 6px;
    border: 3px solid var(--ink-soft);
    border-bottom: 0;
    border-radius: 16px 16px 0 0;
    background: var(--paper-sunken);
    font-size: 10px;
    line-height: 1.2;
    hyphens: auto;
    overflow-wrap: anywhere;
  }

  b {
    text-align: center;
  }

  i {
    height: 12px;
    border-radius: 4px;
    background: var(--line);
  }

  p {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 4px;
    padding: 5px;
    border-radius: 5px;
    outline: 2px solid var(--accent);
    background: var(--paper-raised);
  }

  .switch {
    flex: none;
    width: 22px;
    height: 13px;
    border-radius: 7px;
    background: radial-gradient(circle at 15px 50%, #fff 4.5px, var(--good) 5.5px);
  }
</style>
