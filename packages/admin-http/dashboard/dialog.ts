import { change, ErrorResponse } from './api.js';
import { byId, element } from './dom.js';

export interface Field {
  readonly name: string;
  readonly label: string;
  /** The text that the user must type to confirm. */
  readonly exactly?: string;
}

/** A cluster change that needs confirmation. */
export interface Change {
  readonly title: string;
  readonly consequence: string;
  readonly confirm: string;
  readonly fields?: readonly Field[];
  readonly path: string;
  readonly body: (values: Readonly<Record<string, string>>) => object;
}

/** Asks for confirmation. If the node rejects the change, the dialog stays open and shows the error. */
export function propose({ title, consequence, confirm, fields = [], path, body }: Change, onDone: () => void): void {
  const dialog = byId<HTMLDialogElement>('change');
  const button = byId<HTMLButtonElement>('change-confirm');
  const problem = byId('change-problem');
  byId('change-title').textContent = title;
  byId('change-consequence').textContent = consequence;
  button.textContent = confirm;
  button.disabled = false;
  problem.textContent = '';
  const inputs = fields.map(({ name, exactly }) => {
    const pattern = exactly?.replace(/[^\w-]/g, '\\$&') ?? '.+';
    return element('input', { name, required: true, autocomplete: 'off', pattern });
  });
  byId('change-fields').replaceChildren(...fields.map(({ label }, i) => element('label', {}, [label, inputs[i]!])));
  byId('change-cancel').onclick = () => dialog.close();
  dialog.querySelector('form')!.onsubmit = async (event) => {
    event.preventDefault();
    button.disabled = true;
    problem.textContent = 'Under way …';
    try {
      await change(path, body(Object.fromEntries(inputs.map(({ name, value }) => [name, value.trim()]))));
      dialog.close();
      onDone();
    } catch (error) {
      problem.textContent = error instanceof ErrorResponse ? error.message : 'No answer: it may have been done, or not';
      button.disabled = false;
    }
  };
  dialog.showModal();
}
