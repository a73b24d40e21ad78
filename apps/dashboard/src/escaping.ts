import { type ComponentChildren, Fragment, options, type VNode } from 'preact';

/** Control characters other than line feeds and tabs, and the marks that reorder text. */
const controls = /(?![\n\t])[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Escapes them as `\uXXXX`, as the command line does. */
export function printable(text: string): string {
  return text.replace(controls, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

function escaped(children: ComponentChildren): ComponentChildren {
  if (typeof children === 'string') return printable(children);
  return Array.isArray(children) ? children.map(escaped) : children;
}

/**
 * Escapes all text that the page shows, so that no name or message of a user can hide or reorder the text beside it.
 * The values of form fields stay exact, because they are sent back.
 */
export function escapeAllText(): void {
  const next = options.vnode;
  options.vnode = (vnode: VNode<Record<string, unknown>>) => {
    const { type, props } = vnode;
    if (type === Fragment || typeof type === 'string') {
      if (props.children !== undefined) props.children = escaped(props.children);
      for (const name of ['title', 'aria-label']) {
        if (typeof props[name] === 'string') props[name] = printable(props[name]);
      }
    }
    next?.(vnode);
  };
}
