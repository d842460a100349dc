// What is wrong with the way this instance is hosted. The log, the administrator's first page and /readyz?strict all ask here.

import type { Settings } from '#app/settings.ts';
import { keyWords } from '#journal/checkpoints/keys.messages.ts';
import { acceptedLoss, isSampleStored, keyRing, lostFileTables } from '#journal/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import type { HostingProblem } from '#kit/http/workspace.ts';
import { readBackupStatus } from '#site/backups/queries.ts';
import { backupProblems, heldProblems } from '#site/health/problems.messages.ts';
import { otherStore } from './file-store.queries.ts';
import { createBucketProbe, placeOfFiles, sayStoreFailure, withinLimit } from './file-store-checks.ts';
import { sayFileKinds, hostingWords as words } from './hosting.messages.ts';
import { sayKeyRefusal } from './signing-key.ts';

type Reader = Pick<Ctx, 'db' | 'files' | 'keyFile' | 'now' | 'data' | 'hosting'>;

/** The file store is asked at most once in this time. */
const storeCheckMs = 60_000;

export function createHostingCheck(
  ctx: Reader,
  settings: Settings,
  isExample: boolean,
): () => Promise<HostingProblem[]> {
  const storeChecks = createCache<HostingProblem[]>(1);
  const probe = settings.s3 && createBucketProbe(ctx.files, ctx.now);
  return async () => {
    const accepted = await acceptedLoss(ctx);
    const version = `${Math.floor(ctx.now().getTime() / storeCheckMs)} ${accepted.seq}`;
    const check = (): Promise<HostingProblem[]> => fileProblems(ctx, settings, accepted.missing, probe);
    const status = await readBackupStatus(ctx);
    return [
      ...heldProblems(status.restore.mode),
      ...settingProblems(settings, isExample),
      ...(await keyProblems(ctx, settings)),
      ...(await storeChecks.get('store', version, check)),
      ...backupProblems(status),
    ];
  };
}

/** One line of the log. */
export function sayProblem({ title, text, cause, steps = [] }: HostingProblem, lang: Lang): string {
  const sentences = [text, ...(cause ? [cause] : []), ...steps];
  return `${title[lang]}. ${sentences.map((one) => one[lang]).join(' ')}`;
}

function settingProblems({ databaseUrl, temporaryDisk, s3 }: Settings, isExample: boolean): HostingProblem[] {
  const problems: HostingProblem[] = [];
  if (isExample && databaseUrl !== null)
    problems.push({ code: 'example', title: words.exampleTitle, text: words.example });
  if (temporaryDisk && databaseUrl === null)
    problems.push({
      code: 'temporary-database',
      title: words.temporaryDatabaseTitle,
      text: words.temporaryDatabase,
    });
  if (temporaryDisk && s3 === null)
    problems.push({ code: 'temporary-files', title: words.temporaryFilesTitle, text: words.temporaryFiles });
  return problems;
}

export async function keyProblems(ctx: Reader, settings: Settings): Promise<HostingProblem[]> {
  const { keys, problem } = await keyRing(ctx);
  if (!problem) return [];
  const heading = { code: 'signing-key', title: words.keyTitle } as const;
  if (problem !== 'KEY_MISSING') {
    const advice = inBothLanguages((lang) => sayKeyRefusal(problem, settings, lang));
    const steps = [...(settings.databaseUrl === null ? [words.stopFirst] : []), advice];
    return [{ ...heading, text: words.keyUnusable, steps }];
  }
  if (keys.length === 0) return [{ ...heading, text: keyWords.generateOne }];
  const steps = [
    words.setKeyVariable,
    words.copyKeyFile,
    inBothLanguages((lang) => words.replaceKey[lang](sayRun('totem keys replace-lost', settings, lang))),
    ...(settings.databaseUrl === null ? [] : [words.exportKey]),
  ];
  const cause = inBothLanguages((lang) => words.keySoughtAt[lang](settings.keyFile));
  return [{ ...heading, text: words.keyMissing, cause, steps }];
}

/** A command cannot open the embedded database while the server runs. */
function sayRun(command: string, { databaseUrl }: Settings, lang: Lang): string {
  return (databaseUrl === null ? words.stopAndRun : words.run)[lang](command);
}

async function fileProblems(
  ctx: Reader,
  settings: Settings,
  acceptedMissing: number,
  probe: (() => Promise<void>) | null,
): Promise<HostingProblem[]> {
  const place = placeOfFiles(settings);
  try {
    await probe?.();
    const other = settings.databaseUrl === null ? null : await withinLimit(otherStore(ctx));
    if (other === null && (await withinLimit(isSampleStored(ctx)))) return [];
    const tables = await lostFileTables(ctx, acceptedMissing);
    if (other === null && tables.length <= acceptedMissing) return [];
    return [missingFilesProblem(ctx, tables, other, settings)];
  } catch (error) {
    if (error instanceof DatabaseUnavailable || !(error instanceof Error)) throw error;
    const text = inBothLanguages((lang) => sayStoreFailure(error, place, lang));
    return [{ code: 'file-store', title: words.storeTitle, text }];
  }
}

function missingFilesProblem(
  { data }: Reader,
  tables: readonly string[],
  other: string | null,
  settings: Settings,
): HostingProblem {
  const place = placeOfFiles(settings);
  const isAnyMissing = tables.length > 0;
  return {
    code: 'missing-files',
    title: isAnyMissing
      ? inBothLanguages((lang) => words.missingTitle[lang](tables.length))
      : words.otherStoreTitle,
    text: isAnyMissing ? inBothLanguages((lang) => sayFileKinds(data, tables, lang)) : words.noneMissing,
    cause: inBothLanguages((lang) =>
      other === null || other === place ? words.lostStore[lang](place) : words.otherStore[lang](place, other),
    ),
    steps: [
      ...(settings.s3 ? [] : [words.keepFiles]),
      ...(isAnyMissing ? [words.recoverFiles, words.uploadAgain] : []),
      inBothLanguages((lang) => words.acceptFiles[lang](sayRun('totem files accept', settings, lang))),
    ],
  };
}

function inBothLanguages(say: (lang: Lang) => string): Said {
  return { fr: say('fr'), en: say('en') };
}
