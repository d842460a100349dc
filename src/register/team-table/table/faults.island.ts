import { button, element } from './element.island.ts';
import type { GridColumn } from './grid.rules.ts';
import type { GridWords } from './grid-words.rules.ts';
import { type Sheet, textAt } from './sheet.island.ts';

const faultsShown = 8;

/** The box that lists the cells which were not saved; nothing when there is none. */
export function faultList(
  sheet: Sheet,
  columns: readonly GridColumn[],
  words: GridWords,
  focusCell: (row: number, column: string) => void,
): HTMLElement[] {
  const wrong = sheet.unsaved().filter((one) => one.fault !== null);
  if (wrong.length === 0) return [];
  const items = wrong.slice(0, faultsShown).map(({ row, column, fault }) => {
    const shown = columns.find((one) => one.id === column);
    const place = [textAt(row, 'name'), shown?.head].filter(Boolean).join(', ');
    const go = button(place, () => focusCell(sheet.rows.indexOf(row), shown?.id ?? 'name'));
    return element('li', {}, go, ` ${fault}`);
  });
  const then = (work: () => void) => (): void => {
    const row = sheet.rows.findIndex((one) => one.entries.size > 0);
    work();
    focusCell(Math.min(row, sheet.rows.length - 1), 'name');
  };
  const pastes = new Set(wrong.flatMap((one) => one.paste ?? []));
  const questions = [...pastes].flatMap((paste) =>
    paste.questions.map(({ name, label, options }) => {
      const answer = (value: string) => (): void => {
        paste.answers[name] = value;
        sheet.save(sheet.unsaved().filter((one) => one.paste === paste));
      };
      const buttons = options.map((one) => button(one.label, then(answer(one.value)), 'secondary'));
      return element('p', { className: 'row', role: 'group', ariaLabel: label }, label, ...buttons);
    }),
  );
  const notice = element(
    'div',
    { className: 'notice' },
    element(
      'p',
      { className: 'row' },
      element('strong', {}, `${words.unsaved} (${wrong.length})`),
      button(
        words.retry,
        then(() => sheet.save(sheet.unsaved())),
        'secondary',
      ),
      button(
        words.discard,
        then(() => sheet.discard()),
      ),
    ),
    ...questions,
    element('ul', {}, ...items),
  );
  notice.dataset['kind'] = 'error';
  return [notice];
}
