import type { VNode } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

const themes = ['auto', 'light', 'dark'];
const key = 'raft-theme';

export function ThemeButton(): VNode {
  const [theme, setTheme] = useState(localStorage.getItem(key) ?? 'auto');
  useLayoutEffect(() => {
    document.documentElement.dataset.theme = theme;
    localStorage.setItem(key, theme);
  }, [theme]);
  return (
    <button type="button" onClick={() => setTheme(themes[(themes.indexOf(theme) + 1) % themes.length]!)}>
      Theme: {theme}
    </button>
  );
}
