export { editionName } from './core/edition-name.component.ts';
