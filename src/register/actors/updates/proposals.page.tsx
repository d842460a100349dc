import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { readReference } from './proposals.actions.ts';
import { proposalWords } from './proposals.messages.ts';
import { keptProposals } from './proposals.queries.ts';

const inboxPath = '/territoire/a-traiter';
const sirenePath = `${inboxPath}?origine=sirene`;

/** Stores what the reference says today of units never read. Having nothing to read is no error. */
export const readingForm: DeclaredForm<null> = declareForm({
  load: () => null,
  form: ({ lang }) => ({
    path: inboxPath,
    hidden: { act: 'read' },
    button: { label: proposalWords.read[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }, _, { once }) => ok(await readReference(ctx, viewer, once)),
  refusals: {},
  next: (done) => (done.ok ? `${sirenePath}&fait=read&n=${done.value}` : sirenePath),
  back: () => sirenePath,
});

/** What there is to compare with Sirene, and the units whose data is still to be recorded a first time. */
export async function referenceStatus(visit: Visit): Promise<VNode> {
  const { ctx, lang, url } = visit;
  const w = inLang(proposalWords, lang);
  const { carried, unread } = await keptProposals(ctx);
  const read = url.searchParams.get('fait') === 'read' && /^\d{1,6}$/.exec(url.searchParams.get('n') ?? '');
  return (
    <>
      {read && <Notice kind="success" text={w.taken(Number(read[0]), formatNumber(Number(read[0]), lang))} />}
      {carried === 0 && <Notice kind="info" title={w.emptyNoUnit} text={w.emptyNoUnitHow} />}
      {unread > 0 && (
        <Notice kind="info" title={w.unreadTitle(unread, formatNumber(unread, lang))} text={w.unreadWhy}>
          <readingForm.Form visit={visit} thing={null} />
        </Notice>
      )}
    </>
  );
}
