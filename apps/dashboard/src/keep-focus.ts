/**
 * Keeps a keyboard user's place. A browser drops the focus when its element is disabled or removed, as "Make leader" is
 * once it has worked. The nearest card then gets it.
 */
export function keepFocus(): void {
  /** The element that last had the focus outside a dialog, and then the places around it. */
  let trail: readonly HTMLElement[] = [];
  document.addEventListener('focusin', ({ target }) => {
    if (!(target instanceof HTMLElement) || target.closest('dialog') !== null) return;
    trail = [target, ...['.card', 'main'].flatMap((around) => target.closest<HTMLElement>(around) ?? [])];
  });
  const restore = (): void => {
    const [last, ...around] = trail;
    if (last === undefined || (last.isConnected && !last.matches(':disabled'))) return;
    if (document.activeElement !== last && document.activeElement !== document.body) return;
    const place = around.find(({ isConnected }) => isConnected);
    place?.setAttribute('tabindex', '-1');
    place?.focus({ preventScroll: true });
  };
  new MutationObserver(restore).observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['disabled'],
  });
}
