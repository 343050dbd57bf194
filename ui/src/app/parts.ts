/** How a component gets the parts of the app that it needs. `Root.svelte` provides them. */
import { createContext } from 'svelte';
import type { ExportState } from '../export/export.svelte';
import type { HouseholdState } from '../household/household-state.svelte';
import type { ImportState } from '../import/import.svelte';
import type { ShellState } from '../shell/shell-state.svelte';
import type { Browsing } from './browsing.svelte';
import type { Connection } from './connection.svelte';
import type { Editing } from './editing';
import type { Notices } from './notices.svelte';

export const [getConnection, setConnection] = createContext<Connection>();
export const [getNotices, setNotices] = createContext<Notices>();
export const [getBrowsing, setBrowsing] = createContext<Browsing>();
export const [getEditing, setEditing] = createContext<Editing>();
export const [getHousehold, setHousehold] = createContext<HouseholdState>();
export const [getImports, setImports] = createContext<ImportState>();
export const [getExports, setExports] = createContext<ExportState>();
/** Null in the browser. */
export const [getShell, setShell] = createContext<ShellState | null>();
