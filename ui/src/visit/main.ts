/** Entry point of the page for visitors of a shared album. It knows only the routes below `/api/v1/visits`. */
import '../design/tokens.css';
import '../design/base.css';
import { mount } from 'svelte';
import { language } from '../i18n/small-page';
import Visit from './Visit.svelte';
import { VisitState } from './visit-state.svelte';

document.documentElement.lang = language;
// Another link in the same tab differs only after the `#`.
addEventListener('hashchange', () => location.reload());

const visit = new VisitState(location.hash.slice(1));
const target = document.getElementById('app');
void visit.open();
if (target) mount(Visit, { target, props: { visit } });
