import { render } from 'preact';
import { App } from './app.js';
import { escapeAllText } from './escaping.js';

escapeAllText();
render(<App />, document.getElementById('app')!);
