/**
 * Checks that the TV's page uses nothing that came after the Chromium of an old TV, by MDN's compatibility data. The
 * build rewrites newer syntax, but it adds no missing function and leaves most styles as they are.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CompatData, Identifier } from '@mdn/browser-compat-data';
import { parse as parseScript } from 'acorn';
import { parse as parseStyles } from 'postcss';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Translations } from '../i18n/files';

const CHROMIUM = 53;

const data = createRequire(join(process.cwd(), 'package.json'))('@mdn/browser-compat-data') as CompatData;

/** Whether Chromium got a feature later, or has it only with a prefix or a flag. */
function isTooNew(feature: Identifier | undefined): boolean {
  const support = feature?.__compat?.support.chrome;
  return (
    support !== undefined &&
    ![support].flat().some(({ version_added, prefix, alternative_name, flags }) => {
      const since = parseFloat(String(version_added).replace('≤', ''));
      return since <= CHROMIUM && !prefix && !alternative_name && !flags;
    })
  );
}

/** The data for a member of one of TypeScript's types. It lists a member only for the base type that has it. */
function memberOf(type: ts.Type, name: string): Identifier[] {
  const owner = type.getSymbol()?.name.replace(/^Readonly|Constructor$/g, '') ?? '';
  const feature = data.api[owner] ?? data.javascript['builtins']?.[owner];
  const member = feature?.[name] ?? feature?.[`${name}_static`] ?? feature?.[`${name.slice(2)}_event`];
  if (member) return [member];
  const { target = type } = type as Partial<ts.TypeReference>;
  const others = type.isUnionOrIntersection() ? type.types : (target.getBaseTypes() ?? []);
  return others.flatMap((other) => memberOf(other, name));
}

/** The browser's functions and properties that are too new, in a script and in all that it imports. */
function tooNewInScripts(entry: string, source?: string): string[] {
  const options: ts.CompilerOptions = {
    target: ts.ScriptTarget.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    types: [],
  };
  const host = ts.createCompilerHost(options);
  host.readFile = (path) => (path === entry && source) || ts.sys.readFile(path);
  const program = ts.createProgram([entry], options, host);
  const checker = program.getTypeChecker();
  const found: string[] = [];
  const visited = new Set<ts.SourceFile>();

  const hasNewMember = (owner: ts.Node, name: string) =>
    memberOf(checker.getApparentType(checker.getTypeAtLocation(owner).getNonNullableType()), name).some(
      isTooNew,
    );
  const isNewGlobal = (name: ts.Identifier) => {
    const file = checker.getSymbolAtLocation(name)?.valueDeclaration?.getSourceFile();
    const features = [data.api, data.api['Window'], data.javascript['builtins']].map(
      (all) => all?.[name.text],
    );
    return file && program.isSourceFileDefaultLibrary(file) && features.some(isTooNew);
  };
  function isNew(node: ts.Node): boolean | undefined {
    const { parent } = node;
    if (ts.isPropertyAccessExpression(node)) {
      const isOptional = ts.isCallExpression(parent) && parent.expression === node && parent.questionDotToken;
      return !isOptional && hasNewMember(node.expression, node.name.text);
    }
    if (ts.isBindingElement(node)) return hasNewMember(parent, (node.propertyName ?? node.name).getText());
    return ts.isIdentifier(node) && (parent as ts.NamedDeclaration).name !== node && isNewGlobal(node);
  }
  function visit(node: ts.Node): void {
    if (ts.isTypeNode(node)) return;
    if (ts.isImportDeclaration(node)) {
      const isType = node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
      const file = checker.getSymbolAtLocation(node.moduleSpecifier)?.valueDeclaration?.getSourceFile();
      return isType ? undefined : visitFile(file);
    }
    if (isNew(node)) found.push(node.getText());
    ts.forEachChild(node, visit);
  }
  function visitFile(file: ts.SourceFile | undefined): void {
    if (!file || visited.has(file)) return;
    visited.add(file);
    ts.forEachChild(file, visit);
  }
  visitFile(program.getSourceFile(entry));
  return found;
}

/** The rules, selectors, properties, keywords, functions, units and colours that are too new. */
function tooNewInStyles(styles: string): string[] {
  const { properties, selectors, types, 'at-rules': rules } = data.css;
  const found: string[] = [];
  const check = (name: string, feature?: Identifier) => isTooNew(feature) && found.push(name);
  parseStyles(styles).walk((node) => {
    if (node.type === 'atrule') check(`@${node.name}`, rules?.[node.name]);
    if (node.type === 'rule') {
      for (const [whole, name = ''] of node.selector.matchAll(/:([\w-]+)/g)) check(whole, selectors?.[name]);
    }
    if (node.type !== 'decl') return;
    const property = properties?.[node.prop];
    check(node.prop, property);
    for (const [word] of node.value.matchAll(/#\w+|[a-z][a-z-]*\(?/g)) {
      const name = word.replace('(', '');
      if (/^#(\w{4}|\w{8})$/.test(word)) found.push(word);
      else if (word.endsWith('(')) check(word, types?.[name] ?? types?.['color']?.[name]);
      else if (/^([dsl]v|cq)(w|h|i|b|min|max)$/.test(word)) found.push(word);
      else check(`${node.prop}: ${word}`, property?.[word]);
    }
  });
  return found;
}

describe('the page for a TV with Chromium 53', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kinfolio-tv-'));
  const page = () => readFileSync(join(folder, 'tv.html'), 'utf8');

  /** The one file with this ending. The port for phones gives a TV only the files whose names begin with `tv-`. */
  function built(ending: string): string {
    const [name = '', ...others] = readdirSync(join(folder, 'assets')).filter((one) => one.endsWith(ending));
    expect([name, others]).toEqual([expect.stringMatching(/^tv-/), []]);
    expect(page()).toContain(`"/assets/${name}"`);
    return readFileSync(join(folder, 'assets', name), 'utf8');
  }

  beforeAll(() => {
    const options = ['--config', 'vite.page.config.ts', '--mode', 'tv', '--outDir', folder];
    execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', ...options]);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it('has a classic script in the syntax of 2016', () => {
    expect(page().match(/<script[^>]*>/g)).toEqual([expect.stringMatching(/^<script defer /)]);
    expect(() => parseScript(built('.js'), { ecmaVersion: 2016, sourceType: 'script' })).not.toThrow();
  });

  it('calls only what that browser has', () => {
    expect(tooNewInScripts('src/tv/main.ts')).toEqual(['Intl.PluralRules']);
    // Only a text with plural forms reaches that one.
    const files = import.meta.glob<Translations>('../i18n/tv/*.json', { import: 'default', eager: true });
    const texts = Object.values(files).flatMap((file) => Object.values(file));
    expect(texts.filter((text) => typeof text !== 'string')).toEqual([]);
  });

  it('has only styles that it knows', () => {
    expect(tooNewInStyles(built('.css'))).toEqual([]);
  });

  it('tells an even older TV what to do, without a script', () => {
    expect(page()).toContain('<p lang="en">This TV’s browser is too old');
    expect(page()).toContain('<p lang="de">');
  });
});

it('finds what is too new', () => {
  const script = `Object.entries({}); [[1]].flat(); 'a'.padStart(2); document.body.replaceChildren();
    new AbortController(); queueMicrotask(() => {}); fetch('/').finally(); const { at } = [1]; [1].includes(1);`;
  expect(tooNewInScripts('/new.ts', script)).toEqual([
    'Object.entries',
    '[[1]].flat',
    "'a'.padStart",
    'document.body.replaceChildren',
    'AbortController',
    'queueMicrotask',
    "fetch('/').finally",
    'at',
  ]);
  const styles = '@layer a { p:is(a) { inset: 0; display: grid; width: min(1dvw, 2px); color: #0008 } }';
  expect(tooNewInStyles(styles)).toEqual(['@layer', ':is', 'inset', 'display: grid', 'min(', 'dvw', '#0008']);
});
