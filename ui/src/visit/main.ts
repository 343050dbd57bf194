/** Entry point of the page for visitors of a shared album. It knows only the routes below `/api/v1/visits`. */
import { show } from './show';
import { VisitState } from './visit-state.svelte';

show(new VisitState(location.hash.slice(1)));
