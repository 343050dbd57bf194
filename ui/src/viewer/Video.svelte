<script lang="ts">
  import { untrack } from 'svelte';
  import { getConnection } from '../app/parts';
  import type { Photo, Row } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { touch } from '../design/screen';
  import { passKeys } from '../design/video-keys';
  import { t } from '../i18n/i18n';
  import { isOutOfReach, originalFault } from './facts';
  import Pill from './Pill.svelte';
  import { Playback } from './playback.svelte';
  import { withinReach } from './replicas';
  import SaveOriginal from './SaveOriginal.svelte';

  interface Props {
    row: Row;
    photo: Photo;
  }

  const { row, photo }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;

  let playback = $state.raw<Playback | null>(null);
  /** Whether the original is on no device that is online. */
  let away = $state(false);
  let tried = $state(0);
  /** Where the player was before the finished version replaced it. */
  let resume = { at: 0, playing: false };

  /** The row is replaced whenever the record is loaded again, which must not start the video again. */
  const id = $derived(row.id);
  const reachable = $derived(withinReach(photo, connection.ledger));
  const fault = $derived(away ? 'away' : (playback?.fault?.code ?? null));

  // The app's window opens an address for the video only when it is played.
  $effect(() => {
    if (!backend.desktop) start();
    return () => playback?.stop();
  });

  // Try again when a device with the video comes online or after a reconnect.
  $effect(() => {
    if (away && reachable && connection.online) again();
  });

  function start() {
    const started = new Playback(backend, id);
    void started.start();
    playback = started;
  }

  function again() {
    away = false;
    tried += 1;
  }

  /** If a browser does not support the video codec, it plays only the sound. */
  function onMetadata({ currentTarget }: Event & { currentTarget: HTMLVideoElement }) {
    if (currentTarget.videoWidth === 0) {
      onFault();
      return;
    }
    void playback?.checkSound(currentTarget);
    const { at, playing } = resume;
    resume = { at: 0, playing: false };
    // If the original played in silence, start again, so that no sound is missed.
    const restarts = playback?.wasSilent && playback.version === 0;
    if (at > 0 && !restarts) currentTarget.currentTime = at;
    if (playing) currentTarget.play().catch(() => undefined);
  }

  function onFault() {
    if (reachable && connection.online) void playback?.onUnplayable();
    else away = true;
  }

  /** On a phone, a video starts by itself. Safari allows that only without sound. */
  function startOnPhone(video: HTMLVideoElement) {
    if (!touch.current || untrack(() => playback?.version) !== 0) return;
    video.play().catch((error: unknown) => {
      if (!(error instanceof DOMException && error.name === 'NotAllowedError')) return;
      video.muted = true;
      video.play().catch(() => undefined);
    });
  }

  /** Remembers the place in a player that is about to be replaced. */
  function remember(video: HTMLVideoElement) {
    return () => {
      // A player that failed to load has not gone to the earlier place yet.
      if (resume.at === 0) resume = { at: video.currentTime, playing: !video.paused };
    };
  }
</script>

{#if playback?.url && !fault}
  {#key `${tried} ${playback.version}`}
    <!-- svelte-ignore a11y_media_has_caption -->
    <video
      {@attach remember}
      {@attach startOnPhone}
      {@attach passKeys}
      data-testid="viewer-video"
      src={playback.url}
      poster={backend.thumbnailUrl(row.id, 1080)}
      controls
      playsinline
      autoplay={playback.version === 0 && (backend.desktop !== null || playback.converted)}
      preload={playback.version === 0 ? 'none' : 'metadata'}
      onloadedmetadata={onMetadata}
      onerror={onFault}
    ></video>
  {/key}
  {#if playback.converting}
    <Pill role="status" data-testid="video-converting"><p>{t('viewer.converting')}</p></Pill>
  {/if}
{:else}
  <div class="still">
    <img src={backend.thumbnailUrl(row.id, 1080)} alt={photo.caption || photo.name} draggable="false" />
    {#if fault === 'away'}
      <Pill role="status" data-testid="video-fault" data-fault={fault}>
        <p>{originalFault({ code: 'original_unreachable', reason: '' }, photo, connection.ledger)}</p>
        <button class="button" onclick={again}>{t('app.retry')}</button>
      </Pill>
    {:else if fault === 'unplayable'}
      <Pill role="status" data-testid="video-fault" data-fault={fault}>
        <p>{t('viewer.unplayable')}</p>
        <SaveOriginal {photo} />
      </Pill>
    {:else if playback?.fault}
      <Pill role="status" data-testid="video-fault" data-fault={fault}>
        <p>
          {isOutOfReach(playback.fault.code)
            ? originalFault(playback.fault, photo, connection.ledger)
            : playback.fault.reason}
        </p>
        <button class="button" onclick={() => void playback?.start()}>{t('app.retry')}</button>
        <SaveOriginal {photo} />
      </Pill>
    {:else if playback?.converting}
      <Pill role="status" data-testid="video-converting"
        ><p>
          {playback.progress === null
            ? t('viewer.preparing')
            : t('viewer.preparing.progress', { percent: Math.floor(100 * playback.progress) })}
        </p></Pill
      >
    {:else if !playback}
      <button class="play" data-testid="video-play" aria-label={t('viewer.play')} onclick={start}>
        <Icon name="play" size={40} />
      </button>
    {/if}
  </div>
{/if}

<style>
  video,
  img {
    max-width: 100%;
    max-height: 100%;
  }

  @media (max-width: 699px) {
    video {
      width: 100%;
    }
  }

  .still {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center;
    overflow: hidden;
  }

  .play {
    position: absolute;
    display: grid;
    place-items: center;
    width: 88px;
    height: 88px;
    border: 1px solid var(--line);
    border-radius: 50%;
    background: var(--veil);
    color: inherit;
    backdrop-filter: blur(12px);
  }
</style>
