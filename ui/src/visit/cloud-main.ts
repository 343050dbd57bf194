/** Entry point of the page for visitors of a link in a cloud. The PC that uploads the page appends the list to it. */
import { CloudVisit } from './cloud-visit.svelte';
import { show } from './show';

show(new CloudVisit(location.hash.slice(1), document.getElementById('list')?.textContent ?? ''));
