import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { requireLogoEditor } from './actions.ts';
import { moveBatch } from './batch.actions.ts';
import { findBatch, isDownloaded, namedActors } from './batch.queries.ts';
import { downloadWords } from './download.messages.ts';
import { chosenDownloads, DownloadedFiles, repeatedImageQuestions } from './downloaded.component.tsx';
import { matchFiles } from './file-names.rules.ts';
import { batchRefusals, batchWords } from './messages.ts';
import { pngAddress, type StoredLogo } from './rules.ts';

/** /territoire/logos/import/:id: the preview, then the undo. */
export const batchForm: ActScreens = actScreens({
  load: async ({ ctx, viewer, params }) => {
    requireLogoEditor(ctx, viewer);
    return { batch: found(await findBatch(ctx, params['id'] ?? '')), actors: await namedActors(ctx) };
  },
  page: (visit, { batch, actors }) => {
    const { lang } = visit;
    const w = inLang(batchWords, lang);
    const after = isDownloaded(batch) && <DownloadedFiles visit={visit} batch={batch} actors={actors} />;
    const frame = { title: w.title, crumbs: directoryCrumbs(lang), after };
    if (batch.state !== 'draft')
      return {
        ...frame,
        before: batch.state === 'applied' && <Notice kind="success" text={w.applied(batch.changes.length)} />,
        closed: batch.state === 'undone' ? w.undone : null,
        hidden: { act: 'undo' },
        button: { label: w.undo, kind: 'secondary' },
      };
    if (isDownloaded(batch)) {
      const count = batch.files.filter((file) => 'logo' in file).length;
      return {
        ...frame,
        lead: downloadWords.previewLead[lang](count, batch.files.length),
        closed: count === 0 ? downloadWords.nothing[lang] : null,
        questions: repeatedImageQuestions(batch, lang),
        button: w.publish,
      };
    }
    const matches = matchFiles(actors, JSON.stringify(batch.files.map((one) => one.path)));
    const values: Record<string, string> = {};
    const questions = batch.files.flatMap((file, rank): Question[] => {
      const name = `file-${rank}`;
      if ('fault' in file) return [{ kind: 'note', name, label: w.refused(file.path, file.fault[lang]) }];
      const [first, ...others] = matches[rank] ?? [];
      const isSure = first && others.length === 0 && !Object.values(values).includes(first.id);
      if (isSure) values[name] = first.id;
      const choices = (first ? [first, ...others] : actors).map((one) => ({
        value: one.id,
        label: `${one.name} (${one.slug})`,
      }));
      const hint = isSure ? w.matched : first ? w.ambiguous : w.unmatched;
      return [
        {
          kind: 'note',
          name: `${name}-image`,
          label: '',
          content: <img class="logo" src={pngAddress(file.logo.icon)} alt="" />,
        },
        { kind: 'picker', name, label: file.path, hint, choices, prompt: w.skip, optional: true },
      ];
    });
    return {
      ...frame,
      lead: w.previewLead(Object.keys(values).length, batch.files.length),
      questions,
      values,
      button: w.publish,
    };
  },
  act: async ({ ctx }, { batch, actors }, { form }) => {
    if (form.text('act') === 'undo') return moveBatch(ctx, batch, null);
    if (isDownloaded(batch))
      return moveBatch(
        ctx,
        batch,
        chosenDownloads(batch, (name) => form.text(name) === 'yes'),
      );
    const read = new FormReader<'CHOSEN_TWICE'>(form);
    const ids = actors.map((one) => one.id);
    const chosen = new Map<string, StoredLogo>();
    for (const [rank, file] of batch.files.entries()) {
      if ('fault' in file || !read.has(`file-${rank}`)) continue;
      const id = read.choice(`file-${rank}`, ids);
      if (chosen.has(id)) read.object(`file-${rank}`, 'CHOSEN_TWICE');
      chosen.set(id, file.logo);
    }
    if (chosen.size === 0) return refuse('NONE_CHOSEN' as const);
    const sound = read.result(chosen);
    return sound.ok ? moveBatch(ctx, batch, chosen) : sound;
  },
  refusals: batchRefusals,
  next: (_, __, { batch }) => `/territoire/logos/import/${batch.id}`,
});
