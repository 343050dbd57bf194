<script lang="ts">
  import Icon, { type IconName } from '../design/Icon.svelte';

  interface Props {
    testid: string;
    icon: IconName;
    title: string;
    lead: string;
    disabled?: boolean;
    onclick: () => void;
  }

  const { testid, icon, title, lead, disabled = false, onclick }: Props = $props();
</script>

<!-- One of a few answers to a question. A click chooses it and goes on. -->
<button type="button" data-testid={testid} {disabled} {onclick}>
  <span class="picture"><Icon name={icon} size={24} /></span>
  <span class="words"><strong>{title}</strong> <small>{lead}</small></span>
  <Icon name="forward" size={16} />
</button>

<style>
  button {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-3);
    width: 100%;
    padding: var(--space-3);
    border-radius: var(--radius-card);
    border: 1px solid var(--line-strong);
    background: var(--paper-raised);
    text-align: start;
    transition: border-color var(--quick);
  }

  button:hover:not(:disabled) {
    border-color: var(--accent);
  }

  button:disabled {
    opacity: 0.55;
  }

  .picture {
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
    border-radius: 12px;
    background: var(--accent-soft);
    color: var(--accent);
  }

  .words {
    display: grid;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  strong {
    font-weight: 600;
  }

  small {
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-wrap: pretty;
  }
</style>
