<script lang="ts" generics="Value extends string">
  interface Props {
    testid: string;
    label: string;
    options: readonly { value: Value; text: string }[];
    chosen: Value;
    onchoose: (value: Value) => void;
  }

  const { testid, label, options, chosen, onchoose }: Props = $props();
  const id = $props.id();
</script>

<!-- A few options side by side, of which one is chosen. -->
<div role="radiogroup" aria-label={label}>
  {#each options as { value, text } (value)}
    <label>
      <input
        type="radio"
        name={id}
        data-testid="{testid}-{value}"
        {value}
        checked={chosen === value}
        onchange={() => onchoose(value)}
      />
      <span>{text}</span>
    </label>
  {/each}
</div>

<style>
  div {
    display: flex;
    padding: 3px;
    border-radius: calc(var(--radius-control) + 3px);
    background: var(--paper-sunken);
  }

  label {
    position: relative;
    flex: auto;
  }

  input {
    position: absolute;
    inset: 0;
    margin: 0;
    opacity: 0;
  }

  span {
    display: grid;
    place-items: center;
    height: 100%;
    min-height: 30px;
    padding: 0 var(--space-3);
    border-radius: var(--radius-control);
    color: var(--ink-soft);
    text-align: center;
    transition: background var(--quick);
  }

  input:hover + span {
    color: var(--ink);
  }

  input:checked + span {
    background: var(--paper-raised);
    box-shadow: 0 1px 3px light-dark(rgb(60 40 20 / 20%), rgb(0 0 0 / 60%));
    color: var(--ink);
    font-weight: 600;
  }

  input:focus-visible + span {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }

  @media (pointer: coarse) {
    span {
      min-height: 44px;
    }
  }
</style>
