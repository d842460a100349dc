import { inLang, languages } from '#kit/base/i18n.ts';

export const mark = 'Zq ';

type Texts = Record<string, unknown>;

/** Changes every text under these objects, and the copies that `inLang` keeps. */
function changeTexts(roots: readonly object[], change: (text: string) => string): void {
  const seen = new Set<object>();
  const visit = (value: unknown, isText: boolean): void => {
    if (typeof value !== 'object' || value === null || seen.has(value)) return;
    seen.add(value);
    for (const [key, part] of Object.entries(value)) {
      const isWording = isText || key === 'fr' || key === 'en';
      if (typeof part === 'string' && isWording) (value as Texts)[key] = change(part);
      else if (!key.startsWith('export')) visit(part, isWording);
    }
  };
  const tables = roots.flatMap((root) => Object.values(root)).filter(isTable);
  for (const root of roots) for (const one of Object.values(root)) visit(one, false);
  for (const table of tables)
    for (const lang of languages)
      for (const [key, said] of Object.entries(table)) (inLang(table, lang) as Texts)[key] = said[lang];
}

function isTable(value: unknown): value is Record<string, { fr: unknown; en: unknown }> {
  return (
    typeof value === 'object' && value !== null && Object.values(value).every((one) => one?.fr !== undefined)
  );
}

/** Runs the work while every text of these modules' tables starts with `mark`. */
export async function whileReworded(modules: readonly object[], work: () => Promise<void>): Promise<void> {
  changeTexts(modules, (text) => mark + text);
  try {
    await work();
  } finally {
    changeTexts(modules, (text) => text.slice(mark.length));
  }
}
