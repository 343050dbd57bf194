/** The URL of a file that the build generates: map shapes at one level of detail, the towns, or the areas. */
declare module 'virtual:world/*' {
  const url: string;
  export default url;
}
