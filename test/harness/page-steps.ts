import { editorWords } from '#site/core/editor.messages.ts';
import { addPagePath } from '#site/own-pages/paths.rules.ts';
import type { SeenPage, Visitor } from './visitor.ts';

/** Adds a page that is not public yet, with this text if one is given. Answers its editor's address. */
export async function addPage(
  team: Visitor,
  answers: Record<string, string>,
  textFr?: string,
): Promise<string> {
  const kinds = await team.send((await team.get(addPagePath)).form(editorWords.createPage), answers);
  if (textFr) await team.send((await team.get(`${kinds.path}/text`)).form(editorWords.save), { textFr });
  return kinds.path.replace(/\/ajouter$/, '');
}

export async function publishPage(team: Visitor, editor: string): Promise<SeenPage> {
  return team.send((await team.get(editor)).form(editorWords.publish));
}
