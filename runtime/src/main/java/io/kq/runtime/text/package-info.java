/**
 * Text that users supply: files as editors, shells and spreadsheets save them, properties, CSV and
 * timestamps. Entry types: {@link io.kq.runtime.text.TextFile}, {@link
 * io.kq.runtime.text.PropertiesFile}, {@link io.kq.runtime.text.Timestamps}. Any thread; reading a
 * file blocks. Uses only the JDK.
 */
@NullMarked
package io.kq.runtime.text;

import org.jspecify.annotations.NullMarked;
