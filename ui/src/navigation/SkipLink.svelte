<script lang="ts">
  import { focusContent } from '../design/focus';
  import { t } from '../i18n/i18n';
  import { getBrowsing } from '../app/parts';

  const { navigation, search } = getBrowsing();

  const showsPhotos = $derived(search.active || navigation.page.name === 'photos');

  /** The part of the address after `#` names the page, so the browser must not follow the link. */
  function skip(event: MouseEvent) {
    event.preventDefault();
    focusContent();
  }
</script>

<!-- The first stop of the Tab key. It is seen only while it has the focus. -->
<a href="#content" class="button primary" data-testid="skip-link" onclick={skip}>
  {t(showsPhotos ? 'page.skip.photos' : 'page.skip')}
</a>

<style>
  a {
    position: fixed;
    top: var(--space-2);
    left: var(--space-2);
    z-index: 20;
    text-decoration: none;
  }

  a:not(:focus) {
    clip-path: inset(50%);
    pointer-events: none;
  }
</style>
