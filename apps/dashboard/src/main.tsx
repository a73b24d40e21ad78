import { render } from 'preact';
import { App } from './app.js';
import { escapeAllText } from './escaping.js';
import { keepFocus } from './keep-focus.js';

escapeAllText();
keepFocus();
render(<App />, document.getElementById('app')!);
