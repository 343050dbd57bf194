/** Keeps the keys of a page working while a video with the browser's own controls is used. */

/** What the controls do. Clicks on them do not reach the page either. */
const USES = ['play', 'pause', 'seeking', 'volumechange', 'ratechange', 'fullscreenchange'];

/**
 * After a click on Play or on the time line, Chromium leaves the focus on that control, and the page gets no key from
 * there. So the focus moves to the video itself, where Space still pauses. Somebody who has reached another control
 * than Play with Tab stays on it, because its arrows are needed there.
 */
export function passKeys(video: HTMLVideoElement): () => void {
  const onUse = ({ type }: Event) => {
    const mayMove = ['play', 'pause', 'fullscreenchange'].includes(type) || video.matches(':hover');
    if (mayMove && document.activeElement === video) video.focus();
  };
  for (const type of USES) video.addEventListener(type, onUse);
  return () => USES.forEach((type) => video.removeEventListener(type, onUse));
}
