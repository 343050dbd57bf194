/** What stands above a grid makes room when the photos scroll, unless they would then fit and bring it back. */
export class Folding {
  isFolded = $state(false);

  /** Captures the scrolling in an element. That element's parent also holds what folds. */
  readonly onScroll = ({ target, currentTarget }: Event & { currentTarget: HTMLElement }): void => {
    if (!(target instanceof HTMLElement)) return;
    const room = currentTarget.parentElement?.clientHeight ?? 0;
    this.isFolded = target.scrollTop > 0 && (this.isFolded || target.scrollHeight > room + 1);
  };
}
