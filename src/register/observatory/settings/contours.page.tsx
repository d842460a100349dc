import { readFile } from 'node:fs/promises';
import { inLang } from '#kit/base/i18n.ts';
import { present, refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { asUtf8 } from '#kit/tables/encoding.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { contourRefusals, settingsWords } from '#register/actors/core/settings.messages.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { sourceQuestionWords } from '#register/actors/sources/questions.page.ts';
import { type ContourRefusal, type ContoursImported, importContours } from './contours.actions.ts';

const refusalsMax = 10;

/** /territoire/contours: the form of `totem register contours`, for one territory's map. */
export const contoursForm: ActScreens = actScreens<null, ContourRefusal['code'], ContoursImported>({
  load: async () => null,
  files: { maxBytes: 30_000_000, allowed: ['geojson', 'json'] },
  page: ({ lang, url, href }) => {
    const w = inLang(settingsWords, lang);
    const [, placed, ignored] = /^\?communes=(\d+)&ignorees=(\d+)$/.exec(url.search) ?? [];
    return {
      title: w.contours,
      lead: w.contoursLead,
      crumbs: directoryCrumbs(lang),
      before: placed && ignored && (
        <Notice kind="success">
          <p>
            {w.contoursDone(placed, ignored)} <a href={href('/acteurs/carte')}>{w.seeMap}</a>
          </p>
        </Notice>
      ),
      // The file comes last, so that the texts have arrived when it is refused.
      questions: [
        { kind: 'text', name: 'source', label: w.contoursSource },
        {
          kind: 'date',
          name: 'published',
          label: sourceQuestionWords.sourceDate[lang],
          hint: importWords.sPublishedHint[lang],
          optional: true,
        },
        { kind: 'text', name: 'licence', label: importWords.sLicence[lang], optional: true },
        {
          kind: 'files',
          name: 'files',
          accept: '.geojson,.json',
          label: w.contoursFile,
          hint: w.contoursHint,
        },
      ],
      button: w.importContours,
    };
  },
  act: async ({ ctx }, _nothing, { form, files }) => {
    const reader = new FormReader(form);
    if (files.length !== 1) reader.object('files', files.length === 0 ? 'REQUIRED' : 'TOO_MANY_FILES');
    const read = reader.result({
      source: reader.text('source', 300),
      published: reader.optional('text', 'published'),
      licence: reader.has('licence') ? reader.text('licence', 100) : null,
    });
    if (!read.ok) return read;
    const text = asUtf8(await readFile(present(files[0], 'one file was sent').path));
    const done = await importContours(ctx, { ...read.value, text });
    if (done.ok) return done;
    return refuse(
      ...done.refusals.slice(0, refusalsMax).map(({ code, at, value }) => ({
        field: code === 'DATE_INVALID' ? 'published' : 'files',
        code,
        text: value === null ? String(at) : `${at} (${value})`,
      })),
    );
  },
  refusals: contourRefusals,
  next: ({ communes, gone }) => `/territoire/contours?communes=${communes}&ignorees=${gone.length}`,
});
