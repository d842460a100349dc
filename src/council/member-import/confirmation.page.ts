// Confirms a list from its preview, or from the CSV that a program sends in the field `text`.
import { refuse } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import type { Form } from '#kit/http/form.ts';
import type { Screen } from '#kit/http/visit.ts';
import { importUnpreviewed, postUnstored } from '#kit/imports/unstored-routes.ts';
import { membersImport } from './import.page.tsx';
import { newGroupsOf } from './import.rules.ts';
import type { ListPlace, ListSpec } from './list-import.page.tsx';
import { renewal } from './renewal.page.tsx';

/** `whyRefused` checks the other fields that such a program sends. */
function confirmation<Place extends ListPlace, Item>(
  spec: ListSpec<Place, Item>,
  whyRefused: (sent: Form, items: readonly Item[], place: Place) => string | null,
): Screen {
  const checked: ListSpec<Place, Item> = {
    ...spec,
    apply: (tx, hand, open, items) => {
      const code = whyRefused(open.sent, items, open.place);
      return code === null ? spec.apply(tx, hand, open, items, []) : Promise.resolve(refuse(code));
    },
  };
  return async (visit) => {
    const sent = await visit.form();
    const isText = sent.text('act') === '' && (sent.text('file') === '' || 'text' in sent.values);
    return isText
      ? importUnpreviewed(checked, visit, Buffer.from(sent.values['text'] ?? ''))
      : postUnstored(spec, visit);
  };
}

/** POST …/import/confirmation. With `text`, `create` must name each new group. */
export const confirmImport: Screen = confirmation(membersImport, (sent, people, { members }) => {
  const accepted = new Set(sent.all('create').map(plainWords));
  const isAccepted = newGroupsOf(members.assembly, people).every((name) => accepted.has(plainWords(name)));
  return isAccepted ? null : 'GROUPS_NOT_ACCEPTED';
});

/** POST …/renouvellement/confirmation. With `text`, `renewals` must be the number of the last renewal. */
export const confirmRenewal: Screen = confirmation(renewal, (sent, [plan]) =>
  sent.text('renewals') === String((plan?.number ?? 0) - 1) ? null : 'PREVIEW_OUTDATED',
);
