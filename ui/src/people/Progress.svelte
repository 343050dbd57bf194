<script lang="ts">
  interface Props {
    label: string;
    done: number;
    total: number;
  }

  const { label, done, total }: Props = $props();
</script>

<p>{label}</p>
<div role="progressbar" aria-label={label} aria-valuemin="0" aria-valuemax={total} aria-valuenow={done}>
  <div style:width="{(done / total) * 100}%"></div>
</div>

<style>
  [role='progressbar'] {
    max-width: 420px;
    height: 4px;
    overflow: hidden;
    border-radius: 2px;
    background: var(--line);
  }

  [role='progressbar'] > div {
    height: 100%;
    background: var(--accent);
    transition: width var(--calm);
  }
</style>
