/** Which layout the screen gets. The styles use the same width. */
import { MediaQuery } from 'svelte/reactivity';

export const phone = new MediaQuery('(max-width: 699px)');

/** Whether people use their fingers. */
export const touch = new MediaQuery('(pointer: coarse)');
