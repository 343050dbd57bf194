<script lang="ts">
  import Albums from './Albums.svelte';
</script>

<Albums />
