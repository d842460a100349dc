// What `designed.typ` reads of the parts that an act does not have.
import { blockData, rowData, type Setting } from './block-data.ts';
import type { DocumentPart } from './designed-document.ts';
import type { PdfBlock } from './pdf-document.ts';
import { linkedPicture, pictureRowData, writtenTableData } from './written-data.ts';

export function partData(
  part: Exclude<DocumentPart, PdfBlock | { kind: 'writtenText' | 'foreword' }>,
  setting: Setting,
): object {
  const { set } = setting;
  const narrow = (text: string): string => set(text, 22);
  switch (part.kind) {
    case 'block':
      return blockData(part, setting);
    case 'row':
      return rowData(part.parts, setting);
    case 'panels':
      return { ...part, panels: part.panels.map((panel) => panel.map((one) => blockData(one, setting, 0))) };
    case 'writtenTable':
      return writtenTableData(part, set);
    case 'pictureRow':
      return pictureRowData(part, set);
    case 'writtenPicture': {
      const { kind, picture, caption } = part;
      return { kind, picture: linkedPicture(picture, set), pixels: picture.width, caption: set(caption) };
    }
    case 'lead':
      return { ...part, text: set(part.text) };
    case 'stories': {
      const items = part.items.map((story) => ({
        ...story,
        title: narrow(story.title),
        paragraphs: story.paragraphs.map(narrow),
        picture: story.picture && linkedPicture(story.picture, set),
      }));
      return { ...part, items };
    }
    case 'notes': {
      const groups = part.groups.map(({ notes, shared }) => ({
        notes: notes.map(({ number, label, text }) => ({ number, label: narrow(label), text: set(text) })),
        shared: set(shared, 36),
      }));
      return { ...part, groups };
    }
    case 'contact':
      return {
        ...part,
        title: narrow(part.title),
        name: narrow(part.name),
        address: part.address.map(narrow),
        lines: part.lines.map(({ text, link }) => ({ text: set(text, 36), link })),
      };
  }
}
