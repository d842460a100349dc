import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { readLink } from '#people/public.ts';
import { candidatureById } from '../../../candidature/candidatures/queries.ts';
import { supportedCandidature } from '../../../candidature/letters/access.page.ts';
import { carryLetterLink, takeLetterLink } from '../../../candidature/letters/link-cookie.page.ts';
import { privateHeaders } from '../../../candidature/letters/paths.rules.ts';
import { showsReadingLink } from '../../../candidature/team/forms.page.ts';
import { type NewsContent, noNews } from '../../../model/progress.rules.ts';
import { actionNewsField, newsSince, shownNews } from '../fields.component.ts';
import { newsRefusals } from '../messages.ts';
import { projectPath, requestPath } from '../paths.rules.ts';
import { answerRequest, askLead, closeRequest } from './actions.ts';
import { leadLinkKind, leadLinkPath } from './link-kind.rules.ts';
import { leadRefusals, leadWords } from './messages.ts';
import { type AskedAction, knownAddresses, readAskedAction } from './queries.ts';

const refusals = { ...leadRefusals, ...newsRefusals };

/** What is known of the action, with what its lead has answered. */
function answered({ progress, year, request }: AskedAction): NewsContent {
  const known = shownNews(progress, year);
  if (request?.status !== 'waiting') return known;
  const { state, expectedEnd, cents, results, text } = request;
  const said = { ...(state && { state, expectedEnd }), ...(request.year !== null && { cents }) };
  return { ...known, ...said, results: { ...known.results, ...results }, text };
}

/** An answer that changes nothing is news too: the action is no longer silent. */
function newsOf({ progress, year }: AskedAction, typed: NewsContent): NewsContent {
  return newsSince(shownNews(progress, year), typed) ?? noNews;
}

type TeamView = AskedAction & { readonly addresses: readonly string[] };

async function load(visit: Visit): Promise<TeamView> {
  const candidature = await supportedCandidature(visit);
  const asked = found(await readAskedAction(visit.ctx, candidature, visit.params['id'] ?? ''));
  return { ...asked, addresses: await knownAddresses(visit.ctx, asked) };
}

function pathOf({ candidature, progress }: AskedAction): string {
  return requestPath(candidature.slug, progress.action.id);
}

const askForm = fieldForm({
  load,
  fields: (_, { addresses }) => ({
    known: ask
      .one(leadWords.known, addresses, (value) => ({ value, label: value }), { prompt: '–' })
      .optional()
      .askedIf(addresses.length > 0),
    email: ask.email(leadWords.email).optional(),
  }),
  form: ({ lang }, asked) => ({ path: pathOf(asked), button: leadWords.send[lang] }),
  mails: toOne,
  act: async ({ ctx, lang, site }, asked, { values, key }) => {
    const email = values.email ?? values.known;
    if (!email) return refuse({ field: 'email', code: 'REQUIRED' });
    return askLead(ctx, asked, { email, lang, publicUrl: site.publicUrl, once: key });
  },
  refusals,
  headers: (visit, secret) => carryLetterLink(visit, visit.path, secret, showsReadingLink(visit)),
  back: (_, asked) => pathOf(asked),
});

const acceptForm = fieldForm({
  load,
  fields: (_, { progress, year }) => actionNewsField(progress, year),
  form: ({ lang }, asked) => ({
    path: pathOf(asked),
    hidden: { act: 'accept' },
    saved: answered(asked),
    button: leadWords.accept[lang],
  }),
  act: ({ ctx }, asked, { values }) => closeRequest(ctx, asked, newsOf(asked, values)),
  refusals,
  back: (_, { candidature }) => projectPath(candidature.slug),
});

const closeForm = fieldForm({
  load,
  form: ({ lang }, asked) => ({
    path: pathOf(asked),
    hidden: { act: 'close' },
    button: {
      label: leadWords[asked.request?.status === 'waiting' ? 'refuse' : 'withdraw'][lang],
      kind: 'secondary',
    },
  }),
  act: ({ ctx }, asked) => closeRequest(ctx, asked, null),
  refusals,
  back: (_, asked) => pathOf(asked),
});

function draw(visit: Visit, asked: TeamView): Response {
  const { lang, site } = visit;
  const w = inLang(leadWords, lang);
  const { candidature, progress, request } = asked;
  const link = takeLetterLink(visit, visit.path, showsReadingLink(visit));
  const { Form } = request?.status === 'waiting' ? acceptForm : askForm;
  return page(visit, {
    title: request?.status === 'waiting' ? w.review : w.ask,
    crumbs: [{ path: projectPath(candidature.slug), label: candidature.title[lang] }],
    headers: { ...privateHeaders, ...link?.headers },
    heading: { kicker: progress.action.title, lead: w.lead },
    body: (
      <>
        {link && (
          <Notice kind="success" title={w.linkOnce}>
            <a href={visit.href(leadLinkPath(link.secret))}>{site.publicUrl + leadLinkPath(link.secret)}</a>
          </Notice>
        )}
        {request && <p>{w.sentTo(request.email ?? w.erased, formatDay(request.expiresAt, lang))}</p>}
        <Form visit={visit} thing={asked} />
        {request && <closeForm.Form visit={visit} thing={asked} />}
      </>
    ),
  });
}

/** GET /candidatures/:slug/dossier/plan/pilotes/:id: the team asks an action's lead, and reviews the answer. */
export const showRequest: Screen = async (visit) => draw(visit, await load(visit));

export const postRequest: Screen = byField('act', {
  '': askForm.postOn(draw),
  accept: acceptForm.postOn(draw),
  close: closeForm.postOn(draw),
});

/** Null if the link was valid and no longer is. */
async function linkedAction({ ctx, params }: Visit): Promise<AskedAction | null> {
  type Row = Readonly<Record<'id' | 'candidature_id' | 'subject_id', string>>;
  const { row, state } = found(await readLink<Row>(ctx, leadLinkKind, params['token'] ?? ''));
  const candidature = state === 'open' && (await candidatureById(ctx, row.candidature_id));
  const asked = candidature ? await readAskedAction(ctx, candidature, row.subject_id) : null;
  return asked?.request?.id === row.id ? asked : null;
}

const answerScreens = fieldScreens({
  load: async (visit) => found(await linkedAction(visit)),
  fields: (_, { progress, year }) => actionNewsField(progress, year),
  page: ({ lang }, asked) => ({
    kicker: asked.candidature.title[lang],
    title: leadWords.question[lang](asked.progress.action.title),
    crumbs: [],
    headers: privateHeaders,
    notice: asked.request?.status === 'waiting' && { kind: 'success', text: leadWords.received[lang] },
    before: <TypedText text={asked.progress.action.description} />,
    saved: answered(asked),
    button: leadWords.answer[lang],
  }),
  act: ({ ctx, site }, asked, { values }) =>
    answerRequest(ctx, asked, { news: newsOf(asked, values), publicUrl: site.publicUrl }),
  refusals,
  next: (_, { path }) => path,
});

function whileOpen(screen: Screen): Screen {
  return async (visit) => {
    if (await linkedAction(visit)) return screen(visit);
    const w = inLang(leadWords, visit.lang);
    return page(visit, {
      title: w.closed,
      status: 410,
      headers: privateHeaders,
      heading: {},
      body: <p>{w.closedText}</p>,
    });
  };
}

/** /pilotes/:token: an action's lead answers, without an account. */
export const showAnswer: Screen = whileOpen(answerScreens.show);
export const postAnswer: Screen = whileOpen(answerScreens.post);
